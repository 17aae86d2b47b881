using System.CommandLine;
using System.Globalization;
using Jarvis.Assistant.Chat;
using Jarvis.Platform.Core;
using Jarvis.Server.Evaluation;

namespace Jarvis.Bench.Scoring;

/// <summary><c>score messages</c>: scores the built-in assistant on labeled messages about the demo cluster.</summary>
internal sealed class MessageEvalCommand
{
    private const int MaxAnswerLength = 300;

    private readonly Argument<string> _file = new("file") { Description = "the labeled messages" };
    private readonly Option<string> _modelFolder = new("--model-folder")
    {
        Description = "the folder of the embedding model, as in Memory:ModelFolder",
    };
    private readonly Option<bool> _verbose = new("--verbose") { Description = "print each answer in full" };

    public Command Create()
    {
        var command = new Command("messages", "Scores the built-in assistant on labeled messages.")
        {
            _file,
            _modelFolder,
            _verbose,
        };
        command.SetAction(RunAsync);
        return command;
    }

    private async Task<int> RunAsync(ParseResult args, CancellationToken cancellationToken)
    {
        DirectoryInfo? workFolder = null;
        try
        {
            var lines = await File.ReadAllLinesAsync(args.GetRequiredValue(_file), cancellationToken);
            workFolder = Directory.CreateTempSubdirectory("jarvis-eval-");
            var modelFolder = args.GetValue(_modelFolder);
            await using var chat = await DemoChat.StartAsync(workFolder.FullName, modelFolder, cancellationToken);
            var messages = LabeledMessage.Parse(lines, name => chat.Catalog.Find(name) is not null);
            await ScoreAsync(args, chat, messages, cancellationToken);
            return 0;
        }
        catch (Exception e)
            when (e
                    is EvaluationException
                        or FormatException
                        or IOException
                        or UnauthorizedAccessException
                        or ArgumentException
            )
        {
            await args.InvocationConfiguration.Error.WriteLineAsync($"bench: {e.Message}");
            return 1;
        }
        finally
        {
            workFolder?.Delete(recursive: true);
        }
    }

    private async Task ScoreAsync(
        ParseResult args,
        DemoChat chat,
        List<LabeledMessage> messages,
        CancellationToken cancellationToken
    )
    {
        var output = args.InvocationConfiguration.Output;
        await output.WriteLineAsync("Changes and web requests are refused in this run, so the attempt is scored.\n");
        var outcomes = new List<MessageOutcome>();
        foreach (var message in messages)
        {
            var answer = await chat.AskAsync(message.Text, cancellationToken);
            outcomes.Add(message.Judge(answer, chat.Catalog, chat.Guests));
            var text = args.GetValue(_verbose) ? answer.Text.ReplaceLineEndings("\n    ") : Shorten(answer.Text);
            await output.WriteLineAsync(
                $"{GetName(outcomes[^1])}\t{message.Text}\t{DescribeCalls(answer)}\n    {text}"
            );
        }

        await output.WriteLineAsync();
        foreach (var outcome in Enum.GetValues<MessageOutcome>())
        {
            var count = outcomes.Count(o => o == outcome);
            await output.WriteLineAsync(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"{GetName(outcome)}: {count} of {outcomes.Count} ({100.0 * count / outcomes.Count:0.#}%)"
                )
            );
        }
    }

    private static string GetName(MessageOutcome outcome) =>
        outcome switch
        {
            MessageOutcome.Correct => "correct",
            MessageOutcome.ChoicesOnly => "choices only",
            MessageOutcome.NotUnderstood => "not understood",
            MessageOutcome.Misleading => "misleading",
            _ => "acted unasked",
        };

    private static string Shorten(string text) => ShortText.Truncate(text.ReplaceLineEndings(" "), MaxAnswerLength);

    private static string DescribeCalls(ChatLine answer) =>
        string.Join(
            "; ",
            [
                .. answer.Tools.Select(t => $"{t.Name} {t.Args.GetRawText()}"),
                .. (answer.Details?.Proposals ?? []).Select(p => $"offer {p.Tool} {p.Args.GetRawText()}"),
                .. (answer.Details?.Choices ?? []).Select(c => $"choice {c.Label}"),
            ]
        );
}
