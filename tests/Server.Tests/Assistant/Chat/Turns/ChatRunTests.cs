using System.Buffers;
using System.Globalization;
using System.Text;
using System.Text.Json;
using System.Threading.Channels;
using Jarvis.Assistant.Chat;
using Jarvis.Safety;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Server.Tests.Assistant.Chat;

[WithWorkers(WorkerGroups.Assistant)]
public sealed class ChatRunTests
{
    private const int EventCount = 5_000;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_reader_gets_every_event_after_its_cursor_once_and_in_order()
    {
        using var run = new ChatRun("r1", "s1", "ann", TimeProvider.System);
        var early = Enumerable.Range(0, 20).Select(_ => Task.Run(() => ReadAsync(run, 0), Cancellation)).ToList();
        for (var i = 0; i < EventCount; i++)
        {
            run.Publish(i % 1_000 == 999 ? new TurnEvent.Unproven($"{i}") : new TurnEvent.Token($"{i} "));
        }

        run.End();

        foreach (var read in await Task.WhenAll(early))
        {
            Assert.Equal(Enumerable.Range(0, EventCount), GetNumbers(read));
            // After a lost connection, a client resumes from its cursor.
            foreach (var i in Enumerable.Range(0, read.Count))
            {
                Assert.Equal(GetNumbers(read[(i + 1)..]), GetNumbers(await ReadAsync(run, read[i].Cursor)));
            }
        }

        Assert.Empty(await ReadAsync(run, long.MaxValue));
        Assert.False(run.Cancel());
    }

    [Fact]
    public async Task A_message_is_refused_during_an_answer_and_accepted_after_its_final_event()
    {
        await using var server = await TestServer.StartAsync();
        var id = await server
            .Services.GetRequiredService<ConversationStore>()
            .CreateAsync("admin", "hello", Cancellation);
        var question = new ChatTurnRequest(new() { User = "admin", Role = Role.Admin }, "chat", "help", id, null, null);
        var (orchestrator, answer) = (
            server.Services.GetRequiredService<ChatOrchestrator>(),
            Channel.CreateUnbounded<TurnEvent>()
        );
        var first = server
            .Services.GetRequiredService<ChatRunRegistry>()
            .Start(id, "admin", _ => answer.Reader.ReadAllAsync(Cancellation));
        await Assert.ThrowsAsync<ChatBusyException>(() => orchestrator.StartAnswerAsync(question, Cancellation));

        await answer.Writer.WriteAsync(new TurnEvent.Finished("stop"), Cancellation);
        await first.ReadAsync(0, Cancellation).FirstAsync(Cancellation);
        var next = orchestrator.StartAnswerAsync(question, Cancellation);
        answer.Writer.Complete();

        Assert.NotNull(await next);
    }

    [Fact]
    public async Task An_edit_that_a_newer_message_has_overtaken_changes_nothing()
    {
        await using var server = await TestServer.StartAsync();
        var store = server.Services.GetRequiredService<ConversationStore>();
        var id = await store.CreateAsync("admin", "hello", Cancellation);
        await store.AddAsync(id, [new("user", "hello", null, [], []), new("user", "help", null, [], [])], Cancellation);
        var edit = new ChatTurnRequest(new() { User = "admin", Role = Role.Admin }, "chat", "hi", id, null, From: 1);

        var run = await server.Services.GetRequiredService<ChatOrchestrator>().StartAnswerAsync(edit, Cancellation);

        var first = await run!.ReadAsync(0, Cancellation).FirstAsync(Cancellation);
        Assert.Equal("CHAT_MOVED_ON", Assert.IsType<TurnEvent.Failed>(first.Happened).Code);
        await run.Completion.WaitAsync(Cancellation);
        var lines = await store.GetLinesAsync("admin", id, all: true, Cancellation);
        Assert.Equal(["hello", "help"], lines!.Select(line => line.Text));
    }

    [Fact]
    public async Task Text_updates_are_throttled_to_the_frame_rate()
    {
        var clock = new FakeTimeProvider();
        using var run = new ChatRun("r1", "s1", "ann", clock);
        await using var reader = run.ReadAsync(0, Cancellation).GetAsyncEnumerator(Cancellation);
        run.Publish(new TurnEvent.Token("a"));
        Assert.True(await reader.MoveNextAsync());

        run.Publish(new TurnEvent.Token("b"));
        var next = reader.MoveNextAsync().AsTask();
        clock.Advance(TimeSpan.FromMilliseconds(15));
        run.Publish(new TurnEvent.Token("c"));
        Assert.False(next.IsCompleted);
        clock.Advance(TimeSpan.FromMilliseconds(1));

        Assert.True(await next);
        Assert.Equal(new TurnEvent.Token("bc"), reader.Current.Happened);
    }

    [Fact]
    public void A_text_token_is_streamed_in_the_same_format_as_other_events()
    {
        foreach (
            TurnEvent turnEvent in new TurnEvent[]
            {
                new TurnEvent.Token("\"Ünder\" <b>\n\u2028 😀"),
                new TurnEvent.Finished("stop"),
            }
        )
        {
            var (runEvent, sent) = (new RunEvent("r1", 12, turnEvent), new ArrayBufferWriter<byte>());
            using var json = new Utf8JsonWriter(sent);

            ChatRunStreamResult.Write(sent, json, runEvent);

            Assert.Equal(
                $"event: turn\nid: 12\ndata: {JsonSerializer.Serialize(runEvent, AgentJson.Default.RunEvent)}\n\n",
                Encoding.UTF8.GetString(sent.WrittenSpan)
            );
        }
    }

    private static async Task<List<RunEvent>> ReadAsync(ChatRun run, long cursor)
    {
        List<RunEvent> read = [];
        await foreach (var runEvent in run.ReadAsync(cursor, Cancellation))
        {
            Assert.True(runEvent.Cursor > (read.LastOrDefault()?.Cursor ?? cursor));
            read.Add(runEvent);
        }

        return read;
    }

    private static IEnumerable<int> GetNumbers(List<RunEvent> read) =>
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
