using System.CommandLine;
using System.CommandLine.Help;

namespace Jarvis.Bench.Scoring;

/// <summary>The developers' scoring commands. docs/development/evaluation.md describes them.</summary>
internal static class ScoreCommand
{
    public const string Name = "score";

    /// <summary>Runs the arguments that follow <see cref="Name"/>, and returns the exit code.</summary>
    public static Task<int> RunAsync(
        string[] args,
        TextWriter output,
        TextWriter error,
        CancellationToken cancellationToken
    )
    {
        var command = new Command(Name, "Scores the parts of Jarvis that use no language model.")
        {
            new DiagnosisEvalCommand().Create(),
            new MessageEvalCommand().Create(),
        };
        command.Options.Add(new HelpOption());
        var configuration = new InvocationConfiguration
        {
            Output = output,
            Error = error,
            ProcessTerminationTimeout = null,
        };
        return command.Parse(args).InvokeAsync(configuration, cancellationToken);
    }
}
