using Jarvis.Platform.Core;

namespace Jarvis.Server.Cli;

/// <summary>
/// <c>jarvis doctor</c>: checks everything that the server needs, and prints each result with a suggested fix.
/// </summary>
internal static class DoctorCommand
{
    public static async Task<int> RunAsync(ParsedArguments args, CancellationToken cancellationToken)
    {
        var builder = HostingSetup.CreateBuilder(args.Settings);
        var (errors, warnings) = builder.CheckSettings();
        var settingsAreValid = errors.Count == 0;
        if (settingsAreValid && args.Flags.TryGetValue("--report", out var reportFile))
        {
            return await DoctorReportCommand.RunAsync(
                builder.Configuration,
                reportFile.Length == 0 ? null : reportFile,
                args.Console.Output,
                args.Console.Error,
                cancellationToken
            );
        }

        var findings = DescribeSettings(errors, warnings, builder.GetLoadedConfiguration()?.Files ?? []).ToList();
        if (settingsAreValid)
        {
            var data = CommandSettings.GetDataFolder(builder.Configuration);
            var running = data.IsInUse();
            findings.AddRange(FileChecks.CheckFolder(data));
            findings.AddRange(FileChecks.CheckDatabases(data, CommandSettings.GetSchemas()));
            findings.AddRange(SecretChecks.Run(builder.Configuration, data, running));
            findings.Add(FileChecks.CheckEventChain(data, cancellationToken));
            findings.AddRange(PasswordFileCheck.Run(builder.Configuration));
            findings.AddRange(KnownErrorsCheck.Run(builder.Configuration, data));
            findings.AddRange(NetworkChecks.Run(builder.Configuration, data, running));
            findings.AddRange(InstallationChecks.Run(builder.Configuration));
            var reader = args.Console.ClusterReader;
            findings.AddRange(await ConnectionChecks.RunAsync(builder.Configuration, data, reader, cancellationToken));
            findings.AddRange(await ProtectionChecks.RunAsync(builder.Configuration, data, reader, cancellationToken));
        }

        foreach (var checkResult in findings)
        {
            await args.Console.Output.WriteLineAsync(
                $"{checkResult.Status switch { CheckStatus.Ok => "OK  ", CheckStatus.Warn => "WARN", _ => "FAIL" }}  {checkResult.Text}"
            );
            if (checkResult.Fix is { } fix)
            {
                await args.Console.Output.WriteLineAsync($"      → {fix}");
            }
        }

        return findings.Any(f => f.Status == CheckStatus.Fail) ? CliCommands.Failed : 0;
    }

    private static IEnumerable<CheckResult> DescribeSettings(
        IReadOnlyList<string> errors,
        IReadOnlyList<string> warnings,
        IReadOnlyList<string> files
    )
    {
        foreach (var error in errors)
        {
            yield return new(
                CheckStatus.Fail,
                $"Settings: {error}",
                "docs/reference/configuration.md lists the allowed values"
            );
        }

        foreach (var warning in warnings)
        {
            yield return new(CheckStatus.Warn, $"Settings: {warning}", "correct or remove it, then restart the server");
        }

        if (errors.Count == 0 && warnings.Count == 0)
        {
            yield return new(CheckStatus.Ok, "Settings: valid");
        }

        foreach (var file in files)
        {
            yield return new(CheckStatus.Ok, $"Configuration file: {file}");
        }
    }
}

internal enum CheckStatus
{
    Ok,
    Warn,
    Fail,
}

/// <summary>The result of one diagnostic check.</summary>
/// <param name="Status">Whether the check passed.</param>
/// <param name="Text">The subject of the check and its result.</param>
/// <param name="Fix">How to fix the problem.</param>
internal sealed record CheckResult(CheckStatus Status, string Text, string? Fix = null);
