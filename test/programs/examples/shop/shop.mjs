import express from "express";

const charge = (order) =>
  fetch("http://bank/charge", {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify({ order }),
    signal: AbortSignal.timeout(1_000),
  });

express()
  .post("/buy/:order", async (request, response) => {
    for (let attempt = 1; attempt <= 3; attempt++) {
      try {
        return response.sendStatus((await charge(request.params.order)).status);
      } catch {
        console.log("the bank did not answer");
      }
    }
    return response.sendStatus(503);
  })
  .listen(80);
