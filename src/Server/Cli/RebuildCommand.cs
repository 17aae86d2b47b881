using System.Data.Common;
using System.Globalization;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Options;

namespace Jarvis.Server.Cli;

/// <summary><c>jarvis rebuild</c>: rebuilds alerts, incidents and recommendations from the event log.</summary>
internal static class RebuildCommand
{
    public static async Task<int> RunAsync(ParsedArguments args, CancellationToken cancellationToken)
    {
        var data = CommandSettings.GetAccessibleDataFolder(CommandSettings.Load(args));
        try
        {
            if (!File.Exists(data.File("events.db")))
            {
                return await FailAsync(
                    $"there is no events.db in {data.Path}. Specify the data folder with --data DIR."
                );
            }

            if (data.IsInUse())
            {
                return await FailAsync("the server is running; stop it first.");
            }

            using var folderLock = data.AcquireLock();
            if (DataFiles.FindLosses(data).Find(lost => lost.Database is AppDb.Name or DataFiles.Events) is { } loss)
            {
                return await FailAsync($"{loss.Message}.");
            }

            // Only the server migrates, because it takes a backup first. No migration changes the columns of these tables.
            if (OfflineAppDb.NeedsMigration(data) && !HasProjectionTables(data.File(AppDb.Name)))
            {
                return await FailAsync("jarvis.db needs a migration; start and stop the server once, then try again.");
            }

            var events = new EventReader(new(data.File("events.db"), TimeProvider.System));
            var summary = OfflineAppDb.Write<string[]>(data, connection =>
                [
                    RebuildProjection(connection, AlertStore.Projection, "alerts"),
                    RebuildProjection(connection, IncidentStore.Projection, "incidents"),
                    RebuildProjection(connection, HealthScanWorker.Projection, "recommendations"),
                ]
            );
            foreach (var line in summary)
            {
                await args.Console.Output.WriteLineAsync(line);
            }

            return 0;

            string RebuildProjection<T>(SqliteConnection connection, Projection<T> projection, string label)
                where T : class, IProjectedEntry<T>
            {
                var (eventCount, entryCount, correctedCount) = projection.Rebuild(connection, after =>
                {
                    cancellationToken.ThrowIfCancellationRequested();
                    return events.ReadAfter(after, projection.Family, EventQuery.MaxLimit);
                });
                return string.Create(
                    CultureInfo.InvariantCulture,
                    $"Rebuilt {entryCount} {label} from {eventCount} events; "
                        + $"{(correctedCount == 0 ? "all matched the event log" : $"{correctedCount} did not match the event log")}."
                );
            }
        }
        catch (OptionsValidationException)
        {
            return await FailAsync($"a server is using {data.Path}; stop it first.");
        }
        catch (Exception e)
            when (e is DbException or IOException or UnauthorizedAccessException or SchemaTooNewException)
        {
            return await FailAsync($"nothing was changed: {e.Message}");
        }

        async Task<int> FailAsync(string reason)
        {
            await args.Console.Error.WriteLineAsync($"jarvis: {reason}");
            return CliCommands.Failed;
        }
    }

    private static bool HasProjectionTables(string file) =>
        File.Exists(file) && DatabaseInspector.Read(file, ProjectionTable.Exists);
}
