for (const delay of [60, "30", 1, 0, -5, Number.NaN, undefined, 1.9]) setTimeout(console.log, delay, `${delay}`);
try {
  setTimeout("code");
} catch (error) {
  console.log(error.code);
}
