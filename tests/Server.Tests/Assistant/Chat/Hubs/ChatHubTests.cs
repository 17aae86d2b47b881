using System.Text.RegularExpressions;
using System.Threading.Channels;
using Jarvis.Assistant.Chat;
using Microsoft.AspNetCore.Http.Connections;
using Microsoft.AspNetCore.SignalR.Client;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Assistant.Chat;

public sealed partial class ChatHubTests
{
    private const int ClientCount = 20;

    /// <summary>The rate limit allows ten calls at once, and each conversation takes two: send and attach.</summary>
    private const int RunsPerClient = 5;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_hundred_concurrent_answers_stream_without_lost_or_reordered_text()
    {
        await using var rig = await LlmRig.StartAsync(("Agent:DailyUsd", "10000"), ("Agent:MonthlyUsd", "100000"));
        var replies = Enumerable
            .Range(0, ClientCount * RunsPerClient)
            .Select(n => new LlmReply(new LlmBlock.Output(GetAnswerText(n))) { PauseAfter = GetChunk(n, 50) })
            .ToList();
        rig.Llm.Fallback = request => replies[int.Parse(Number().Match(request.NewMessages).Value, null)];
        var startedCount = 0;

        var texts = await Task.WhenAll(Enumerable.Range(0, ClientCount).Select(RunClientAsync));

        Assert.Equal(Enumerable.Range(0, replies.Count).Select(GetAnswerText), texts.SelectMany(t => t));

        async Task<List<string>> RunClientAsync(int clientIndex)
        {
            await using var connection = CreateConnection(rig);
            var events = Channel.CreateUnbounded<RunEvent>();
            connection.On<RunEvent>(nameof(IChatHubClient.RunEventReceived), runEvent =>
                events.Writer.TryWrite(runEvent)
            );
            await connection.StartAsync(Cancellation);
            var runs = new OrderedDictionary<string, (long Cursor, string Text)>();
            foreach (var n in Enumerable.Range(clientIndex * RunsPerClient, RunsPerClient))
            {
                var result = await connection.InvokeAsync<ChatSendResult>(
                    nameof(IChatHub.Send),
                    new ChatRequest($"tell me tale number {n}", Provider: n % 2 == 0 ? "Claude" : "Qwen"),
                    Cancellation
                );
                Assert.Null(result.Refusal);
                runs.Add(result.RunId!, (0, ""));
                Assert.True(
                    await connection.InvokeAsync<bool>(nameof(IChatHub.Attach), result.RunId, 0L, Cancellation)
                );
            }

            for (var ended = 0; ended < RunsPerClient; )
            {
                var (id, cursor, turnEvent) = await events.Reader.ReadAsync(Cancellation);
                var (before, chunk) = (runs[id], (turnEvent as TurnEvent.Token)?.Text);
                Assert.IsNotType<TurnEvent.Failed>(turnEvent);
                Assert.Equal(before.Cursor + (chunk?.Length ?? 1), cursor);
                runs[id] = (cursor, before.Text + chunk);
                if (turnEvent is TurnEvent.Finished)
                {
                    ended++;
                }

                // No answer finishes until all of them have started streaming.
                if (
                    chunk is not null
                    && before.Text.Length == 0
                    && Interlocked.Increment(ref startedCount) == replies.Count
                )
                {
                    replies.ForEach(r => r.Resume.SetResult());
                }
            }

            return [.. runs.Values.Select(r => r.Text)];
        }
    }

    private static string GetAnswerText(int number) =>
        string.Concat(Enumerable.Range(0, 100).Select(i => GetChunk(number, i)));

    // The same length as the chunks that the fake sends.
    private static string GetChunk(int number, int chunk) => $"{number:000}-{chunk:00} ";

    private static HubConnection CreateConnection(LlmRig rig)
    {
        var (address, inUser) = (rig.Tools.Cluster.Server.Address, rig.Tools.Cluster.Signed);
        return new HubConnectionBuilder()
            .WithUrl(new Uri(address, "/hubs/chat"), o =>
            {
                o.Headers["Cookie"] = inUser.HubCookie;
                o.Headers["Origin"] = address.GetLeftPart(UriPartial.Authority);
                o.SkipNegotiation = true;
                o.Transports = HttpTransportType.WebSockets;
            })
            .AddJsonProtocol(o => HubJson.Configure(o.PayloadSerializerOptions))
            .Build();
    }

    [GeneratedRegex(@"(?<=tale number )\d+")]
    private static partial Regex Number();
}
