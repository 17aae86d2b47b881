using Jarvis.Server.Cli;

namespace Jarvis.Server.Tests.Server.Cli;

public sealed class InstallationChecksTests : IDisposable
{
    private readonly TestFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void Missing_files_are_warnings_that_name_the_folder_and_the_setting()
    {
        AssertWarning(InstallationChecks.CheckDashboard(_folder.Path), $"{_folder.Path} has no index.html", "Web:Root");
        AssertWarning(
            InstallationChecks.CheckMemoryModel(_folder.Path),
            $"missing in {_folder.Path}",
            "Memory:ModelFolder"
        );
        AssertWarning(
            InstallationChecks.CheckVoiceModel(_folder.Path),
            $"missing in {_folder.Path}",
            "Voice:ModelFolder"
        );
    }

    [Theory]
    [InlineData("")]
    [InlineData("{}")]
    [InlineData("<html>404</html>")]
    public void Damaged_models_are_not_reported_as_installed(string content)
    {
        foreach (var name in (string[])["minilm.onnx", "minilm-vocab.txt", "silero_vad_v5.onnx"])
        {
            File.WriteAllText(_folder.File(name), content);
        }

        AssertWarning(InstallationChecks.CheckMemoryModel(_folder.Path), "unusable in", "Memory:ModelFolder");
        AssertWarning(InstallationChecks.CheckVoiceModel(_folder.Path), "unusable in", "Voice:ModelFolder");
    }

    [Fact]
    public void Missing_voice_packages_come_with_the_command_that_installs_them()
    {
        AssertWarning(
            InstallationChecks.CheckVoicePackages(["flite", "libopus0"]),
            "flite, libopus0 not installed",
            "'apt-get install flite libopus0'"
        );
        Assert.Equal(CheckStatus.Ok, InstallationChecks.CheckVoicePackages([]).Status);
    }

    private static void AssertWarning(CheckResult checkResult, string text, string advice)
    {
        Assert.Equal(CheckStatus.Warn, checkResult.Status);
        Assert.Contains(text, checkResult.Text, StringComparison.Ordinal);
        Assert.Contains(advice, checkResult.Fix, StringComparison.Ordinal);
    }
}
