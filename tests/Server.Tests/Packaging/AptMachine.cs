using Jarvis.Maintenance.Updates;

namespace Jarvis.Server.Tests.Packaging;

/// <summary>The real apt with its own folders, whose only source is the folder of a <see cref="DummyRelease"/>.</summary>
internal sealed class AptMachine : IDisposable
{
    public const string Source = "etc/apt/sources.list.d/jarvis.sources";
    private readonly TestFolder _folder = new();
    private readonly DummyRelease _release;

    /// <summary>The machine trusts the key that the release has now.</summary>
    public AptMachine(DummyRelease release, string installedVersion)
    {
        _release = release;
        File.Copy(release.GetPath("jarvis-keyring.gpg"), GetPath("keyring.gpg"));
        Write(Source, $"Types: deb\nURIs: copy:{release.Folder}/\nSuites: /\nSigned-By: {GetPath("keyring.gpg")}\n");
        Write("apt.conf", $"Dir \"{_folder.Path}/\";\nAPT::Sandbox::User \"{Environment.UserName}\";\n");
        Directory.CreateDirectory(GetPath("var/lib/apt/lists/partial"));
        Directory.CreateDirectory(GetPath("var/cache/apt/archives/partial"));
        SetInstalledVersion(installedVersion);
    }

    public string GetPath(string name) => _folder.File(name);

    public void Write(string name, string text)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(GetPath(name))!);
        File.WriteAllText(GetPath(name), text);
    }

    public void SetInstalledVersion(string version) =>
        Write(
            "var/lib/dpkg/status",
            $"Package: jarvis\nStatus: install ok installed\nVersion: {version}\nArchitecture: all\n"
        );

    public Task<string> UpdateAsync(int exitCode = 0) => RunAsync(exitCode, "update --error-on=any");

    public Task<string> RunAsync(int exitCode, string arguments) =>
        _release.RunAsync(exitCode, $"cd '{_folder.Path}' && APT_CONFIG=$PWD/apt.conf apt-get {arguments}");

    public AptPackageReader CreateReader(string programFolder = "usr/lib/jarvis/") =>
        new($"{_folder.Path}/", GetPath(programFolder), TimeProvider.System);

    public void Dispose() => _folder.Dispose();
}
