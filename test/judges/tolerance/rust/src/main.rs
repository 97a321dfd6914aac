//! Makes calls with tonic. ../../driver.ts describes the commands.

use bytes::{Buf, BufMut};
use std::{collections::HashMap, time::Duration};
use tokio::sync::{mpsc, oneshot};
use tokio_stream::StreamExt;
use tonic::codec::{Codec, DecodeBuf, Decoder, EncodeBuf, Encoder};
use tonic::metadata::AsciiMetadataKey;
use tonic::transport::{Channel, Endpoint};
use tonic::{Request, Status, client::Grpc};

fn bytes_of(hex: &str) -> Vec<u8> {
    let byte_at = |at| u8::from_str_radix(&hex[at..at + 2], 16).unwrap();
    (0..hex.len()).step_by(2).map(byte_at).collect()
}

/// Messages are their bytes in hexadecimal.
struct Hex;

impl Codec for Hex {
    type Encode = String;
    type Decode = String;
    type Encoder = Hex;
    type Decoder = Hex;
    fn encoder(&mut self) -> Hex {
        Hex
    }
    fn decoder(&mut self) -> Hex {
        Hex
    }
}

impl Encoder for Hex {
    type Item = String;
    type Error = Status;
    fn encode(&mut self, hex: String, into: &mut EncodeBuf<'_>) -> Result<(), Status> {
        into.put_slice(&bytes_of(&hex));
        Ok(())
    }
}

impl Decoder for Hex {
    type Item = String;
    type Error = Status;
    fn decode(&mut self, from: &mut DecodeBuf<'_>) -> Result<Option<String>, Status> {
        let bytes = from.copy_to_bytes(from.remaining());
        Ok(Some(format!("{bytes:x}")))
    }
}

async fn call(channel: Channel, words: &[String]) -> Result<(), Status> {
    // A stream of requests stays open.
    let rest = tokio_stream::pending().take(usize::from(words[0] == "stream"));
    let mut request = Request::new(tokio_stream::once(words[3].clone()).chain(rest));
    if words[4] != "0" {
        request.set_timeout(Duration::from_millis(words[4].parse().unwrap()));
    }
    for (name, hex) in words[5..].iter().map(|field| field.split_once('=').unwrap()) {
        let name: AsciiMetadataKey = name.parse().unwrap();
        request.metadata_mut().append(name, bytes_of(hex).try_into().unwrap());
    }
    let mut grpc = Grpc::new(channel);
    grpc.ready().await.map_err(|error| Status::from_error(error.into()))?;
    let mut responses = grpc.streaming(request, words[2].parse().unwrap(), Hex).await?.into_inner();
    while let Some(response) = responses.message().await? {
        println!("{} message {response}", words[1]);
    }
    Ok(())
}

#[tokio::main(flavor = "current_thread")]
async fn main() {
    let (sender, mut commands) = mpsc::unbounded_channel();
    std::thread::spawn(move || std::io::stdin().lines().try_for_each(|line| sender.send(line.unwrap())));
    let (mut channel, mut calls) = (None, HashMap::<String, oneshot::Sender<()>>::new());
    while let Some(line) = commands.recv().await {
        let words: Vec<String> = line.split(' ').map(String::from).collect();
        if words[0] == "connect" {
            channel = Some(Endpoint::from_shared(format!("http://{}", words[1])).unwrap().connect_lazy());
        } else if words[0] == "cancel" {
            // The call must begin first. Dropping the sender then drops the call's future.
            tokio::task::yield_now().await;
            calls.remove(&words[1]);
        } else {
            let (channel, (cancel, canceled)) = (channel.clone().unwrap(), oneshot::channel());
            calls.insert(words[1].clone(), cancel);
            tokio::spawn(async move {
                let code = tokio::select! {
                    result = call(channel, &words) => result.map_or_else(|status| status.code().into(), |()| 0),
                    _ = canceled => 1,
                };
                println!("{} status {code}", words[1]);
            });
        }
    }
}
