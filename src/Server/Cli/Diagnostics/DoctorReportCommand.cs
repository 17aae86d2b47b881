using System.Data.Common;
using System.Security.Cryptography;
using System.Text;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Server.Cli;

/// <summary><c>jarvis doctor --report [FILE]</c>: writes the redacted API responses of the clusters to a file.</summary>
internal static class DoctorReportCommand
{
    private const int Failed = 1;

    /// <summary>Writes the report and returns the exit code. A null file selects a name in the current directory.</summary>
    public static async Task<int> RunAsync(
        IConfiguration configuration,
        string? file,
        TextWriter output,
        TextWriter error,
        CancellationToken cancellationToken
    )
    {
        List<string> problems = [];
        var clusters = LoadClusters(configuration, problems);
        foreach (var problem in problems)
        {
            await error.WriteLineAsync(problem);
        }

        if (clusters.Count == 0)
        {
            await error.WriteLineAsync(
                "Cannot write a report: no cluster is connected, or all are paused. "
                    + "Use the server's data folder and settings."
            );
            return Failed;
        }

        var now = TimeProvider.System.GetUtcNow();
        var path = Path.GetFullPath(
            string.IsNullOrWhiteSpace(file) ? $"jarvis-report-{Timestamps.FormatForName(now)}.json" : file
        );
        if (Path.Exists(path))
        {
            await error.WriteLineAsync($"Cannot write the report: {path} already exists. Name a new file.");
            return Failed;
        }

        var isIncomplete = false;
        try
        {
            List<ClusterReport> reports = [];
            // The file is created first, so that an unusable path is reported before any request is sent.
            await using (var stream = CreatePrivateFile(path))
            {
                isIncomplete = true;
                foreach (var cluster in clusters)
                {
                    await output.WriteLineAsync(
                        $"Reading {cluster.Key} as {ReportFile.GetClusterName(reports.Count)}…"
                    );
                    var report = await CollectAsync(cluster, ReportFile.GetBudget(clusters.Count), cancellationToken);
                    await DescribeAsync(cluster.Key, report, output, error);
                    reports.Add(report);
                }

                await stream.WriteAsync(Encoding.UTF8.GetBytes(ReportFile.Format(reports, now)), cancellationToken);
            }

            isIncomplete = false;
            await output.WriteLineAsync(
                $"Wrote {path}. Names are pseudonyms; VMIDs, sizes, times, versions and hardware models are real. "
                    + "Review the file before you share it."
            );
            return problems.Count == 0 && reports.TrueForAll(report => report.Failure is null) ? 0 : Failed;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            await error.WriteLineAsync($"Cannot write the report to {path}: {e.Message}");
            return Failed;
        }
        finally
        {
            if (isIncomplete)
            {
                File.Delete(path);
            }
        }
    }

    private static FileStream CreatePrivateFile(string path)
    {
        var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows())
        {
            options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        }

        return new(path, options);
    }

    private static async Task<ClusterReport> CollectAsync(
        ClusterOptions cluster,
        int maxBytes,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await ReportCollector.CollectAsync(cluster, maxBytes, TimeProvider.System, cancellationToken);
        }
        catch (Exception e)
            when (e is IOException or UnauthorizedAccessException or ArgumentException or CryptographicException)
        {
            return new([], 0, ["The cluster's connection settings cannot be used."], e.Message);
        }
    }

    private static async Task DescribeAsync(string key, ClusterReport report, TextWriter output, TextWriter error)
    {
        await output.WriteLineAsync(
            $"  Recorded {Plural.Format(report.Responses.Count, "response")}, including {Plural.Format(report.Errors, "error")}."
        );
        foreach (var omission in report.Omissions)
        {
            await output.WriteLineAsync($"  {omission}");
        }

        if (report.Failure is { } failure)
        {
            await error.WriteLineAsync($"Cannot read cluster {key}: {failure}");
        }
    }

    /// <summary>The clusters that the server polls: configured or added in the dashboard, and not paused.</summary>
    private static List<ClusterOptions> LoadClusters(IConfiguration configuration, List<string> problems)
    {
        List<ClusterOptions> clusters = [];
        try
        {
            clusters.AddRange(configuration.GetSection("Clusters").Get<List<ClusterOptions>>() ?? []);
            var data = CommandSettings.GetDataFolder(configuration);
            var (added, paused) = ClusterStore.ReadFrom(data, SecretsSetup.CreateProtector(configuration));
            foreach (var stored in added.Where(s => s.Scenario is null && clusters.TrueForAll(c => c.Key != s.Key)))
            {
                if (stored.LoadError is { } damage)
                {
                    problems.Add($"Cannot read cluster {stored.Key}: {damage}");
                }
                else
                {
                    clusters.Add(stored.ToOptions());
                }
            }

            clusters.RemoveAll(cluster => paused.Contains(cluster.Key));
        }
        catch (Exception e)
            when (e is DbException or IOException or UnauthorizedAccessException or InvalidOperationException)
        {
            problems.Add($"Cannot load the list of clusters: {e.Message} Run 'jarvis doctor' for details.");
        }

        return clusters;
    }
}
