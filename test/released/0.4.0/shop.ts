import { createServer } from "node:http";

const charge = async (order: string): Promise<number> => {
  for (let attempt = 1; attempt <= 3; attempt++) {
    try {
      return (await fetch(`http://bank/charge/${order}`, { method: "POST" })).status;
    } catch {
      console.log("the bank did not answer");
    }
  }
  return 503;
};

createServer(async (request, response) => {
  response.writeHead(await charge(request.url!.split("/")[2]!)).end();
}).listen(80);
