using System.Text.RegularExpressions;
using System.Threading.Channels;
using Jarvis.Server.Agent;
using Jarvis.Server.Hubs;
using Jarvis.Server.Tests.Agent;
using Microsoft.AspNetCore.Http.Connections;
using Microsoft.AspNetCore.SignalR.Client;
using Microsoft.Extensions.DependencyInjection;
using Reply = Jarvis.Server.Tests.Agent.Reply;

namespace Jarvis.Server.Tests.Hubs;

public sealed partial class ChatHubTests
{
    private const int Screens = 20;

    /// <summary>A connection may call ten times at once, and each conversation is sent and followed.</summary>
    private const int OfEach = 5;

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Of_a_hundred_answers_at_once_no_piece_is_lost_or_out_of_its_place()
    {
        await using var rig = await LlmRig.StartAsync(("Agent:DailyUsd", "10000"), ("Agent:MonthlyUsd", "100000"));
        var replies = Enumerable
            .Range(0, Screens * OfEach)
            .Select(n => new Reply(new Block.Say(TaleOf(n))) { PauseAfter = PieceOf(n, 50) })
            .ToList();
        rig.Llm.Model = asked => replies[int.Parse(Number().Match(asked.News).Value, null)];
        var speaking = 0;

        var told = await Task.WhenAll(Enumerable.Range(0, Screens).Select(ScreenAsync));

        Assert.Equal(Enumerable.Range(0, replies.Count).Select(TaleOf), told.SelectMany(t => t));

        async Task<List<string>> ScreenAsync(int screen)
        {
            await using var connection = Connection(rig);
            var events = Channel.CreateUnbounded<RunEvent>();
            connection.On<RunEvent>(nameof(IChatClient.Told), one => events.Writer.TryWrite(one));
            await connection.StartAsync(Stop);
            var runs = new OrderedDictionary<string, (long Cursor, string Text)>();
            foreach (var n in Enumerable.Range(screen * OfEach, OfEach))
            {
                var begun = await connection.InvokeAsync<ChatBegun>(
                    nameof(IChatHub.Send),
                    new ChatRequest($"tell me tale number {n}", Provider: n % 2 == 0 ? "Claude" : "Qwen"),
                    Stop
                );
                Assert.Null(begun.Refusal);
                runs.Add(begun.RunId!, (0, ""));
                Assert.True(await connection.InvokeAsync<bool>(nameof(IChatHub.Attach), begun.RunId, 0L, Stop));
            }

            for (var ended = 0; ended < OfEach; )
            {
                var (id, cursor, happened) = await events.Reader.ReadAsync(Stop);
                var (before, piece) = (runs[id], (happened as TurnEvent.Token)?.Text);
                Assert.IsNotType<TurnEvent.Failed>(happened);
                Assert.Equal(before.Cursor + (piece?.Length ?? 1), cursor);
                runs[id] = (cursor, before.Text + piece);
                if (happened is TurnEvent.Finished)
                {
                    ended++;
                }

                // None goes on to its end before all have begun to speak.
                if (
                    piece is not null
                    && before.Text.Length == 0
                    && Interlocked.Increment(ref speaking) == replies.Count
                )
                {
                    replies.ForEach(r => r.Go.SetResult());
                }
            }

            return [.. runs.Values.Select(r => r.Text)];
        }
    }

    private static string TaleOf(int number) => string.Concat(Enumerable.Range(0, 100).Select(i => PieceOf(number, i)));

    // As long as the pieces in which the fake sends text.
    private static string PieceOf(int number, int piece) => $"{number:000}-{piece:00} ";

    private static HubConnection Connection(LlmRig rig)
    {
        var (address, signed) = (rig.Tools.Cluster.Server.Address, rig.Tools.Cluster.Signed);
        return new HubConnectionBuilder()
            .WithUrl(new Uri(address, "/hubs/chat"), o =>
            {
                o.Headers["Cookie"] = signed.HubCookie;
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
