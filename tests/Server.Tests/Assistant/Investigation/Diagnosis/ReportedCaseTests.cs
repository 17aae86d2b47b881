using Jarvis.Server.Tests.Server.Cli;

namespace Jarvis.Server.Tests.Assistant.Investigation;

public sealed class ReportedCaseTests : IDisposable
{
    private const string Case = """
        {
          "source": "Keys that the diagnosis does not need are ignored.",
          "diagnose": { "target": "guest/105", "symptom": "start_failed" },
          "tasks": [{
            "node": "pve3", "type": "qmstart", "id": "105", "ago": 300, "seconds": 2,
            "status": "start failed: QEMU exited with code 1", "lines": ["bridge 'vmbr7' does not exist"]
          }],
          "right": "bridge", "step": "bridge"
        }
        """;

    private readonly TestFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("vmbr7", "vmbr8", "right")]
    [InlineData("\"right\": \"bridge\"", "\"right\": \"firewall\"", "WRONG")]
    [InlineData("\"step\"", "\"wrong\"", "WRONG")]
    [InlineData("bridge 'vmbr7' does not exist", "the bridge troll cannot be paid today", "ECHO")]
    [InlineData("guest/105", "guest/104", "NO CAUSE")]
    public async Task A_case_is_judged_by_the_words_of_the_answer(string from, string to, string verdict)
    {
        var run = await ScoreAsync(Case.Replace(from, to, StringComparison.Ordinal));

        Assert.Equal((0, ""), (run.Code, run.Error));
        Assert.Matches($@"\nmine +{verdict} ", run.Output);
    }

    [Theory]
    [InlineData("\"pve3\"", "\"pve9\"", "unknown node 'pve9'")]
    [InlineData("guest/105", "guest/999", "'guest/999' is not in")]
    [InlineData("start_failed", "7", "unknown symptom '7'")]
    [InlineData("\"right\": \"bridge\"", "\"right\": \"(\"", "Invalid pattern")]
    [InlineData("\"ago\": 300,", "", "ago")]
    [InlineData("]\n", "\n", "LineNumber")]
    public async Task An_invalid_case_is_rejected_with_its_name(string from, string to, string message)
    {
        var run = await ScoreAsync(Case.ReplaceLineEndings("\n").Replace(from, to, StringComparison.Ordinal));

        Assert.Equal(1, run.Code);
        Assert.StartsWith("bench: mine: ", run.Error, StringComparison.Ordinal);
        Assert.Contains(message, run.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("diagnosis", "--cases=")]
    [InlineData("messages", "")]
    public async Task A_missing_folder_or_file_is_named(string command, string option)
    {
        var path = _folder.File("missing");

        var run = await ScoreRun.ExecuteAsync(command, option + path);

        Assert.Equal(1, run.Code);
        Assert.Contains(path, run.Error, StringComparison.Ordinal);
    }

    private async Task<CliRun> ScoreAsync(string json)
    {
        var file = _folder.File("mine.json");
        await File.WriteAllTextAsync(file, json, TestContext.Current.CancellationToken);
        return await ScoreRun.ExecuteAsync("diagnosis", $"--cases={Path.GetDirectoryName(file)}");
    }
}
