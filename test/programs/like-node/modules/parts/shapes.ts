export interface Shape {
  readonly area: number;
}
export enum Color {
  Red,
  Green = 5,
}
export class Square implements Shape {
  constructor(private readonly side: number) {}
  get area(): number {
    return this.side ** 2;
  }
}
export const explode = (text: string): never => {
  throw new Error(text);
};
