/** Step mode: an ordinary local event or delivery. */
export const normalMode = 0;
/** A delivery that leaves the message in the network. */
export const duplicateMode = 1;
/** A message is lost. */
export const lossMode = 2;
/** A partition starts or heals. */
export const partitionMode = 3;
/** A message from a traitor, or one forged by the network, is delivered. */
export const injectionMode = 4;
/** A step is an event and a *choice*, which is `outcome * modeCount + mode`. The outcome is relative to its row. */
export const modeCount = 8;
