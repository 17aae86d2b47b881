using Jarvis.Bench.Scoring;

namespace Jarvis.Server.Tests.Assistant.Chat;

/// <summary>Scores the answers to <c>misleading-messages.tsv</c> on the demo, as <c>score messages</c> does.</summary>
public sealed class FallbackAnswerTests
{
    [Fact]
    public Task Every_answer_is_right_or_honest_by_words_alone() => AssertAllCorrectAsync("/nowhere");

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public Task Every_answer_is_right_or_honest_with_the_embedding_model() =>
        AssertAllCorrectAsync(TestEncoderModel.Folder);

    private static async Task AssertAllCorrectAsync(string modelFolder)
    {
        var cancellationToken = TestContext.Current.CancellationToken;
        using var data = new TestFolder();
        await using var chat = await DemoChat.StartAsync(data.Path, modelFolder, cancellationToken);
        var lines = PhraseFile.Read("misleading-messages.tsv").Select(columns => string.Join('\t', columns));
        var wrong = new List<string>();
        foreach (var message in LabeledMessage.Parse(lines, name => chat.Catalog.Find(name) is not null))
        {
            var answer = await chat.AskAsync(message.Text, cancellationToken);
            if (message.Judge(answer, chat.Catalog, chat.Guests) is not MessageOutcome.Correct and var outcome)
            {
                wrong.Add($"{outcome}: {message.Text}: {answer.Text.ReplaceLineEndings(" ")}");
            }
        }

        Assert.True(wrong.Count == 0, string.Join('\n', wrong));
    }
}
