using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Server.Cli;

/// <summary>Reports the entries of the user's file of known errors that cannot be used.</summary>
internal static class KnownErrorsCheck
{
    public static IEnumerable<CheckResult> Run(IConfiguration configuration, DataFolder data)
    {
        var file = UserEntryFile.Create(configuration["KnownErrors:File"], data);
        var content = file.Read();
        foreach (var error in content.Errors)
        {
            yield return new(
                CheckStatus.Warn,
                $"Known errors: {error}",
                "correct the file as docs/guide/diagnosis.md describes; no restart is needed"
            );
        }

        if (content.Entries.Count > 0)
        {
            yield return new(CheckStatus.Ok, $"Known errors: {content.Entries.Count} read from {file.Path}");
        }
    }
}
