using System.ComponentModel;
using System.Diagnostics;
using System.Globalization;
using System.Text.RegularExpressions;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Updates;

/// <summary>What apt knows about Jarvis's own package.</summary>
/// <param name="Installed">The installed version.</param>
/// <param name="Update">The newer version that apt would install, if there is one.</param>
/// <param name="RefreshedAt">When apt last reached the repository. Null if it never has.</param>
internal sealed record OwnPackage(string Installed, string? Update, DateTimeOffset? RefreshedAt)
{
    [Limit("Age of apt's lists from which Jarvis reports that it cannot check for its own updates")]
    private static readonly TimeSpan MaxListAge = TimeSpan.FromDays(7);

    /// <summary>Returns why the lists cannot show whether there is an update, or null if they can.</summary>
    public string? FindUnknownReason(DateTimeOffset now) =>
        this switch
        {
            { Update: not null } => null,
            { RefreshedAt: null } => "apt has never reached its repository.",
            _ when now - RefreshedAt > MaxListAge =>
                $"apt has not reached its repository for over {Plural.Format(MaxListAge.Days, "day")}.",
            _ => null,
        };
}

/// <summary>
/// Reads Jarvis's package from apt's local lists. apt's own programs do that, so its version order and pins apply. They
/// need no privileges, write nothing and use no network.
/// </summary>
/// <param name="root">The root of the file system, with a trailing slash.</param>
/// <param name="programFolder">The folder of the running program, with a trailing slash.</param>
/// <param name="time">The clock of the timeout.</param>
internal sealed partial class AptPackageReader(string root, string programFolder, TimeProvider time)
{
    private const string SourceFile = "etc/apt/sources.list.d/jarvis.sources";
    private const int MaxOutputLength = 32 * 1024;
    private static readonly TimeSpan ProgramTimeout = TimeSpan.FromSeconds(30);

    public bool HasRepository => programFolder == $"{root}usr/lib/jarvis/" && File.Exists(root + SourceFile);

    /// <summary>With only Jarvis's source, apt does not load Debian's lists, which take seconds and much memory.</summary>
    private string[] Options =>
        [
            $"-oDir={root}",
            $"-oDir::Etc::SourceList={root}{SourceFile}",
            "-oDir::Etc::SourceParts=-",
            "-oDir::Cache::pkgcache=",
            "-oDir::Cache::srcpkgcache=",
        ];

    /// <summary>Returns null if this program is not the package, or its repository is not configured or is disabled.</summary>
    /// <exception cref="IOException">apt's data cannot be read.</exception>
    public async Task<OwnPackage?> ReadAsync(CancellationToken cancellationToken)
    {
        if (!HasRepository)
        {
            return null;
        }

        var indexFiles = await RunAsync(
            "apt-get",
            [.. Options, "indextargets", "--no-release-info", "--format", "$(FILENAME)", "Identifier: Packages"],
            cancellationToken
        );
        if (indexFiles.Length == 0)
        {
            return null;
        }

        var policy = await RunAsync("apt-cache", [.. Options, "policy", "jarvis"], cancellationToken);
        var installed = InstalledLine.Match(policy);
        if (!installed.Success)
        {
            throw new IOException("apt does not list Jarvis as installed.");
        }

        // The table lists the newest version first. A pin can make an older version the candidate.
        var candidate = CandidateLine.Match(policy).Groups["version"].Value;
        var isNewer = policy.AsSpan(0, installed.Index).Contains($"\n     {candidate} ", StringComparison.Ordinal);
        return new(
            installed.Groups["version"].Value,
            isNewer ? candidate : null,
            await ReadRefreshTimeAsync(indexFiles.Split('\n')[0], cancellationToken)
        );
    }

    /// <summary>
    /// apt sets the permissions of InRelease whenever the repository answers, so its status change time is the last
    /// refresh. Its modification time is that of the release, and apt's stamp files also count a refresh that failed
    /// for this repository. .NET cannot read the status change time.
    /// </summary>
    private async Task<DateTimeOffset?> ReadRefreshTimeAsync(string indexFile, CancellationToken cancellationToken)
    {
        var releaseFile = $"{indexFile[..(indexFile.LastIndexOf('_') + 1)]}InRelease";
        if (!File.Exists(releaseFile))
        {
            return null;
        }

        var output = await RunAsync("stat", ["--format=%Z", releaseFile], cancellationToken);
        return DateTimeOffset.FromUnixTimeSeconds(long.Parse(output, CultureInfo.InvariantCulture));
    }

    private async Task<string> RunAsync(string program, string[] arguments, CancellationToken cancellationToken)
    {
        using var work = ExternalWork.Begin();
        using var timeout = new TimeoutSource(ProgramTimeout, time, cancellationToken);
        using var process = Start(program, arguments);
        try
        {
            // BeginErrorReadLine starts on another thread, which spins forever if the process is disposed at that moment.
            _ = process.StandardError.BaseStream.CopyToAsync(Stream.Null, CancellationToken.None);
            var output = new char[MaxOutputLength];
            var length = await process.StandardOutput.ReadBlockAsync(output, timeout.Token);
            if (length == MaxOutputLength)
            {
                throw new IOException($"{program} wrote more than {MaxOutputLength:N0} characters.");
            }

            await process.WaitForExitAsync(timeout.Token);
            return process.ExitCode == 0
                ? new string(output, 0, length).Trim()
                : throw new IOException($"{program} failed with exit code {process.ExitCode}.");
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            throw new IOException($"{program} did not finish within {Durations.FormatSeconds(ProgramTimeout)}.");
        }
        finally
        {
            if (!process.HasExited)
            {
                process.Kill();
            }
        }
    }

    private static Process Start(string program, string[] arguments)
    {
        var start = new ProcessStartInfo($"/usr/bin/{program}", arguments)
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        // The server's environment can hold secrets, and a language that apt would answer in.
        start.Environment.Clear();
        start.Environment["PATH"] = "/usr/bin:/bin";
        try
        {
            return Process.Start(start)!;
        }
        catch (Win32Exception e)
        {
            throw new IOException($"Cannot start {program}.", e);
        }
    }

    [GeneratedRegex(@"^ \*\*\* (?<version>\S+) ", RegexOptions.Multiline)]
    private static partial Regex InstalledLine { get; }

    [GeneratedRegex(@"^  Candidate: (?<version>\S+)", RegexOptions.Multiline)]
    private static partial Regex CandidateLine { get; }
}
