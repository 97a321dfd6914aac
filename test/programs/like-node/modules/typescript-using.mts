const resource = (name: string) => ({ [Symbol.asyncDispose]: async () => console.log("releases", name) });
{
  await using _first = resource("first");
  await using _second = resource("second");
  console.log("works");
}
