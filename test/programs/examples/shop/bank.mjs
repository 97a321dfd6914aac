// A stand-in for the bank's service.
import { createServer } from "node:http";
import { json } from "node:stream/consumers";

const charges = [];

const charge = ({ order }) => {
  if (process.env.IDEMPOTENT !== undefined && charges.includes(order)) return;
  charges.push(order);
  console.log(`charged ${order}`);
};

createServer((request, response) => {
  const answer = () => response.end(JSON.stringify(charges));
  if (request.url !== "/charge") return answer();
  return json(request)
    .then(charge)
    .then(answer, () => response.destroy());
}).listen(80);
