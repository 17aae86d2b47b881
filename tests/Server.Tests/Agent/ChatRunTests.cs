using System.Buffers;
using System.Globalization;
using System.Text;
using System.Text.Json;
using System.Threading.Channels;
using Jarvis.Safety;
using Jarvis.Server.Agent;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Server.Tests.Agent;

public sealed class ChatRunTests
{
    private const int Pieces = 5_000;

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Whoever_reads_from_wherever_reads_all_of_the_rest_once_and_in_its_order()
    {
        using var run = new ChatRun("r1", "s1", "ann", TimeProvider.System);
        var early = Enumerable.Range(0, 20).Select(_ => Task.Run(() => ReadAsync(run, 0), Stop)).ToList();
        for (var i = 0; i < Pieces; i++)
        {
            run.Tell(i % 1_000 == 999 ? new TurnEvent.Unproven($"{i}") : new TurnEvent.Token($"{i} "));
        }

        run.End();

        foreach (var read in await Task.WhenAll(early))
        {
            Assert.Equal(Enumerable.Range(0, Pieces), NumbersIn(read));
            // After a lost connection it goes on where that screen was.
            foreach (var i in Enumerable.Range(0, read.Count))
            {
                Assert.Equal(NumbersIn(read[(i + 1)..]), NumbersIn(await ReadAsync(run, read[i].Cursor)));
            }
        }

        Assert.Empty(await ReadAsync(run, long.MaxValue));
        Assert.False(run.Cancel());
    }

    [Fact]
    public async Task A_question_is_refused_during_an_answer_and_taken_as_soon_as_its_end_was_told()
    {
        await using var server = await TestServer.StartAsync();
        var id = await server.Services.GetRequiredService<Conversations>().BeginAsync("admin", "hello", Stop);
        var question = new ChatQuestion(new() { User = "admin", Role = Role.Admin }, "chat", "help", id, null, null);
        var (chats, answer) = (server.Services.GetRequiredService<Chats>(), Channel.CreateUnbounded<TurnEvent>());
        var first = server
            .Services.GetRequiredService<ChatRuns>()
            .Start(id, "admin", _ => answer.Reader.ReadAllAsync(Stop));
        await Assert.ThrowsAsync<ChatBusyException>(() => chats.AskAsync(question, Stop));

        await answer.Writer.WriteAsync(new TurnEvent.Finished("stop"), Stop);
        await first.ReadAsync(0, Stop).FirstAsync(Stop);
        var next = chats.AskAsync(question, Stop);
        answer.Writer.Complete();

        Assert.NotNull(await next);
    }

    [Fact]
    public async Task Pieces_of_text_come_no_faster_than_a_screen_draws()
    {
        var clock = new FakeTimeProvider();
        using var run = new ChatRun("r1", "s1", "ann", clock);
        await using var reader = run.ReadAsync(0, Stop).GetAsyncEnumerator(Stop);
        run.Tell(new TurnEvent.Token("a"));
        Assert.True(await reader.MoveNextAsync());

        run.Tell(new TurnEvent.Token("b"));
        var next = reader.MoveNextAsync().AsTask();
        clock.Advance(TimeSpan.FromMilliseconds(15));
        run.Tell(new TurnEvent.Token("c"));
        Assert.False(next.IsCompleted);
        clock.Advance(TimeSpan.FromMilliseconds(1));

        Assert.True(await next);
        Assert.Equal(new TurnEvent.Token("bc"), reader.Current.Happened);
    }

    [Fact]
    public void A_piece_of_text_is_streamed_as_every_event_is()
    {
        foreach (
            TurnEvent happened in new TurnEvent[]
            {
                new TurnEvent.Token("\"Ünder\" <b>\n\u2028 😀"),
                new TurnEvent.Finished("stop"),
            }
        )
        {
            var (told, sent) = (new RunEvent("r1", 12, happened), new ArrayBufferWriter<byte>());
            using var json = new Utf8JsonWriter(sent);

            RunStream.Write(sent, json, told);

            Assert.Equal(
                $"event: turn\nid: 12\ndata: {JsonSerializer.Serialize(told, AgentJson.Default.RunEvent)}\n\n",
                Encoding.UTF8.GetString(sent.WrittenSpan)
            );
        }
    }

    private static async Task<List<RunEvent>> ReadAsync(ChatRun run, long cursor)
    {
        List<RunEvent> read = [];
        await foreach (var told in run.ReadAsync(cursor, Stop))
        {
            Assert.True(told.Cursor > (read.LastOrDefault()?.Cursor ?? cursor));
            read.Add(told);
        }

        return read;
    }

    private static IEnumerable<int> NumbersIn(List<RunEvent> read) =>
        string.Join(
                ' ',
                read.Select(r =>
                    r.Happened switch
                    {
                        TurnEvent.Token token => token.Text,
                        TurnEvent.Unproven unproven => unproven.Sentence,
                        _ => "",
                    }
                )
            )
            .Split(' ', StringSplitOptions.RemoveEmptyEntries)
            .Select(n => int.Parse(n, CultureInfo.InvariantCulture));
}
