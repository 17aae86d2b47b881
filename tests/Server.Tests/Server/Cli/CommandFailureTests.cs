using Jarvis.Server.Cli;

namespace Jarvis.Server.Tests.Server.Cli;

public sealed class CommandFailureTests : IDisposable
{
    private readonly TestFolder _folder = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Every_command_reports_an_invalid_configuration_file_and_exits_with_78()
    {
        var file = _folder.File("jarvis.json");
        await File.WriteAllTextAsync(file, "{\n\"a\": 1\n\"b\": 2\n}", Cancellation);
        foreach (var definition in CliCommands.All)
        {
            List<string> args =
            [
                .. definition.Name.Split(' '),
                .. Enumerable.Repeat(_folder.File("x"), definition.PositionalCount),
            ];
            args.AddRange(["--config", file, "--data", _folder.File("data")]);
            if (definition.Name == "eval")
            {
                args.Add("--model=built-in");
            }

            var run = await CliRun.ExecuteAsync([.. args]);

            Assert.Equal((definition.Name, 78), (definition.Name, run.Code));
            Assert.Contains($"{file}, line 3: a comma is missing", run.Error, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task Doctor_reads_a_configuration_file_that_precedes_the_command()
    {
        var file = _folder.File("jarvis.json");
        await File.WriteAllTextAsync(file, """{ "Sever": { "Port": 5 } }""", Cancellation);

        var run = await CliRun.ExecuteAsync("--config", file, "doctor", "--data", _folder.Path, "--port=0");

        Assert.Equal(0, run.Code);
        Assert.Contains("WARN  Settings: Sever:Port is not a setting", run.Output, StringComparison.Ordinal);
        Assert.Contains($"Configuration file: {file}", run.Output, StringComparison.Ordinal);
        Assert.DoesNotContain("Settings: valid", run.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task File_errors_become_one_line_and_an_exit_code()
    {
        (string Command, Exception Error, int Code)[] cases =
        [
            ("backup", new IOException("No space left\non device"), 1),
            ("doctor", new UnauthorizedAccessException("Access to the path is denied."), 1),
            ("serve", new InvalidDataException("signing.key is empty."), 78),
        ];
        foreach (var (command, error, code) in cases)
        {
            using var output = new StringWriter();

            Assert.Equal(code, await RunFailingAsync(command, error, output));

            var line = Assert.Single(output.ToString().Split('\n', StringSplitOptions.RemoveEmptyEntries));
            Assert.StartsWith($"jarvis: {command} failed: {error.Message[..10]}", line, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task A_bug_keeps_its_stack_trace() =>
        await Assert.ThrowsAsync<InvalidCastException>(() =>
            RunFailingAsync("doctor", new InvalidCastException(), TextWriter.Null)
        );

    [Theory]
    [InlineData("90", 90)]
    [InlineData("30s", 30)]
    [InlineData("5m", 300)]
    public void The_eval_timeout_takes_a_duration(string text, int seconds)
    {
        var flags = new Dictionary<string, string> { ["--model"] = "built-in", ["--timeout"] = text };

        Assert.Equal(TimeSpan.FromSeconds(seconds), EvalArguments.Parse(flags).Timeout);
    }

    private static Task<int> RunFailingAsync(string command, Exception error, TextWriter output) =>
        CliCommands.RunAsync(
            new CommandDefinition(command, "", "", [], 0, (_, _) => Task.FromException<int>(error)),
            new ParsedArguments([], new Dictionary<string, string>(), [], new(() => null, TextWriter.Null, output)),
            Cancellation
        );
}
