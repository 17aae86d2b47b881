using Jarvis.Platform.Search;
using Jarvis.Server.Voice;

namespace Jarvis.Server.Cli;

/// <summary>Checks the files and system packages that optional features need. The server starts without them.</summary>
internal static class InstallationChecks
{
    public static IEnumerable<CheckResult> Run(IConfiguration configuration)
    {
        yield return CheckDashboard(ResolveFolder(configuration["Web:Root"], "wwwroot"));
        yield return CheckMemoryModel(ResolveFolder(configuration["Memory:ModelFolder"], "models"));
        yield return CheckVoiceModel(ResolveFolder(configuration["Voice:ModelFolder"], "models"));
        yield return CheckVoicePackages(FindMissingVoicePackages());
    }

    internal static CheckResult CheckDashboard(string folder) =>
        File.Exists(Path.Combine(folder, "index.html"))
            ? new(CheckStatus.Ok, $"Dashboard: installed in {folder}")
            : new(
                CheckStatus.Warn,
                $"Dashboard: {folder} has no index.html, so only the API is available",
                "reinstall Jarvis or correct Web:Root; in a checkout, run ./run.sh"
            );

    internal static CheckResult CheckMemoryModel(string folder) =>
        CheckModel("Memory model", folder, "Memory:ModelFolder", "searches use words only", () =>
            SentenceEncoder.Open(folder).Dispose()
        );

    internal static CheckResult CheckVoiceModel(string folder) =>
        CheckModel(
            "Voice activity model",
            folder,
            "Voice:ModelFolder",
            "the microphone cannot stay open for the wake word",
            () => SileroModel.Load(folder).Dispose()
        );

    internal static CheckResult CheckVoicePackages(IReadOnlyList<string> missing) =>
        missing.Count == 0
            ? new(CheckStatus.Ok, "Voice packages: installed")
            : new(
                CheckStatus.Warn,
                $"Voice packages: {string.Join(", ", missing)} not installed, so voice is limited or unavailable",
                $"to use voice, run 'apt-get install {string.Join(' ', missing)}' and restart Jarvis"
            );

    private static List<string> FindMissingVoicePackages()
    {
        (string Package, bool Installed)[] packages =
        [
            ("libpocketsphinx3", PocketSphinx.LibraryInstalled),
            ("pocketsphinx-en-us", Directory.Exists(PocketSphinx.ModelFolder)),
            ("espeak-ng", SpeechProcess.IsInstalled("espeak-ng")),
            ("flite", SpeechProcess.IsInstalled("flite")),
            ("libopus0", Installed: OpusEncoder.IsInstalled),
        ];
        return [.. packages.Where(p => !p.Installed).Select(p => p.Package)];
    }

    private static CheckResult CheckModel(string name, string folder, string setting, string consequence, Action load)
    {
        try
        {
            load();
            return new(CheckStatus.Ok, $"{name}: installed in {folder}");
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            // Malformed model files cause many exception types.
            var problem = e is FileNotFoundException or DirectoryNotFoundException ? "missing" : "unusable";
            return new(
                CheckStatus.Warn,
                $"{name}: {problem} in {folder}, so {consequence}. {e.Message}",
                $"reinstall Jarvis or correct {setting}; in a checkout, run ./run.sh"
            );
        }
    }

    private static string ResolveFolder(string? configured, string bundled) =>
        Path.GetFullPath(
            string.IsNullOrEmpty(configured) ? Path.Combine(AppContext.BaseDirectory, bundled) : configured
        );
}
