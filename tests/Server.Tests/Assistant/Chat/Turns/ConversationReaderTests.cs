using Jarvis.Assistant.Chat;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Assistant.Chat;

[WithWorkers(WorkerGroups.Assistant)]
public sealed class ConversationReaderTests
{
    private const string User = "admin";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task An_answer_is_either_running_or_stored_but_never_both()
    {
        await using var server = await TestServer.StartAsync();
        var reader = server.Services.GetRequiredService<ConversationReader>();
        var id = await server.Services.GetRequiredService<ConversationStore>().CreateAsync(User, "Hello", Cancellation);
        var maySave = new TaskCompletionSource();
        var saved = new TaskCompletionSource();
        var mayEnd = new TaskCompletionSource();
        var run = server.Services.GetRequiredService<ChatRunRegistry>().Start(id, User, AnswerAsync);

        var running = await reader.ReadAsync(User, id, Cancellation);
        maySave.SetResult();
        await saved.Task.WaitAsync(Cancellation);
        var reading = reader.ReadAsync(User, id, Cancellation);
        mayEnd.SetResult();
        var stored = await reading;

        Assert.Equal(run.Id, running!.RunId);
        Assert.Empty(running.Lines);
        Assert.Null(stored!.RunId);
        Assert.Equal("Hi.", Assert.Single(stored.Lines).Text);

        async IAsyncEnumerable<TurnEvent> AnswerAsync(ChatRun current)
        {
            var answer = new AnswerBuilder(current, server.Time);
            yield return answer.Apply(new TurnEvent.Token("Hi."));
            await maySave.Task;
            await server
                .Services.GetRequiredService<ChatRecorder>()
                .SaveAnswerAsync(new("chat", id), [], answer, ended: true);
            saved.SetResult();
            await mayEnd.Task;
        }
    }
}
