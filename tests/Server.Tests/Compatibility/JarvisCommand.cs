using Jarvis.Server.Cli;
using AmbientScope = Jarvis.Safety.AmbientScope;

namespace Jarvis.Server.Tests.Compatibility;

/// <summary>The exit code and the combined output of a command.</summary>
internal sealed record CommandResult(int ExitCode, string Output)
{
    public void AssertExitCode(int expected) =>
        Assert.True(ExitCode == expected, $"Expected exit code {expected}, but got {ExitCode}:\n{Output}");
}

/// <summary>Runs the <c>jarvis</c> command in this process, with empty standard input.</summary>
internal static class JarvisCommand
{
    public static Task<CommandResult> RunAsync(params string[] args) =>
        RunWithTokenAsync(args, TestContext.Current.CancellationToken);

    public static async Task<CommandResult> RunWithTokenAsync(string[] args, CancellationToken cancellationToken)
    {
        using var output = new StringWriter();
        using var noScope = AmbientScope.Leave();
        var exitCode = await CliCommands.RunAsync(args, new(() => TextReader.Null, output, output), cancellationToken);
        return new(exitCode, output.ToString());
    }
}
