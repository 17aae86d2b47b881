using System.Globalization;
using Jarvis.Bench.Backups;
using Jarvis.Bench.EventStore;
using Jarvis.Bench.Gate;
using Jarvis.Bench.History;
using Jarvis.Bench.Scenarios;

namespace Jarvis.Bench;

/// <summary>
/// The commands that the server tests run. Each <c>kill</c> command prints one line of JSON, and exits with 1 if data
/// was lost or an action ran twice. The <c>write</c> commands are the child processes that get killed.
/// </summary>
internal static class CrashTests
{
    /// <summary>Returns the exit code, or null if the arguments name no crash test.</summary>
    public static async Task<int?> RunAsync(string[] args, CancellationToken cancellationToken)
    {
        switch (args)
        {
            case ["drill", "kill"]:
                return await DrillCrashTest.RunAsync(cancellationToken);
            case ["deletion", "kill", "--stage", var stage]:
                return await DeletionCrashTest.RunAsync(stage, cancellationToken);
            case ["schedule", "kill"]:
                return await ScheduleCrashTest.RunAsync(cancellationToken);
            case ["gate", "kill", "--rounds", var rounds]:
                return await GateCrashTest.RunAsync(ParseRounds(rounds), cancellationToken);
            case ["history", "kill", "--rounds", var rounds]:
                return await HistoryCrashTest.RunAsync(ParseRounds(rounds), cancellationToken);
            case ["event-store", "kill", "--rounds", var rounds]:
                return await EventStoreCrashTest.RunAsync(ParseRounds(rounds), cancellationToken);
            case ["history", "write", "--folder", var folder]:
                await HistoryCrashTest.WriteAsync(folder, cancellationToken);
                return 0;
            case ["event-store", "write", "--folder", var folder]:
                await EventStoreCrashTest.WriteAsync(folder, cancellationToken);
                return 0;
            default:
                return null;
        }
    }

    private static int ParseRounds(string text) => int.Parse(text, CultureInfo.InvariantCulture);
}
