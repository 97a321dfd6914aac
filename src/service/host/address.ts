/** An address to listen on or to connect to. */
export interface Address {
  readonly host: string;
  readonly port: number;
}
