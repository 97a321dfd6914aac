import express from "express";

const charges = [];

express()
  .use(express.json())
  .post("/charge", (request, response) => {
    const { order } = request.body;
    if (process.env.IDEMPOTENT === undefined || !charges.includes(order)) {
      charges.push(order);
      console.log(`charged ${order}`);
    }
    response.sendStatus(200);
  })
  .get("/charges", (_, response) => response.json(charges))
  .listen(80);
