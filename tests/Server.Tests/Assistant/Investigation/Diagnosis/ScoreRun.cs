using Jarvis.Bench.Scoring;
using Jarvis.Server.Tests.Server.Cli;

namespace Jarvis.Server.Tests.Assistant.Investigation;

/// <summary>Runs a scoring command of the benchmark program in this process.</summary>
internal static class ScoreRun
{
    public static async Task<CliRun> ExecuteAsync(params string[] args)
    {
        using var output = new StringWriter();
        using var error = new StringWriter();
        var code = await ScoreCommand.RunAsync(args, output, error, TestContext.Current.CancellationToken);
        return new(code, output.ToString(), error.ToString());
    }
}
