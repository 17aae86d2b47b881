using Jarvis.Server.Tests.Operations;
using Jarvis.Server.Tests.RealPrograms;

namespace Jarvis.Server.Tests.Maintenance.Apps;

/// <summary>Debian's <c>docker-registry</c> on loopback, over HTTP. A guest reaches it if it shares the test's network.</summary>
internal sealed class RealRegistry : IAsyncDisposable
{
    private const string Credentials = "tester:throw-away";
    private const string PasswordEntry = "tester:$2b$04$abcdefghijklmnopqrstuuEfsxqlsG5nnIWPcTLNapNELfK8T.WbO";

    private readonly ExternalProgram _server;
    private readonly DirectoryInfo _folder;
    private readonly bool _isPrivate;

    private RealRegistry(ExternalProgram server, DirectoryInfo folder, string host, bool isPrivate) =>
        (_server, _folder, Host, _isPrivate) = (server, folder, host, isPrivate);

    /// <summary>The address and port, as in an image name and in <c>Egress:Internal</c>.</summary>
    public string Host { get; }

    /// <param name="isPrivate">Every request needs a password.</param>
    public static async Task<RealRegistry> StartAsync(bool isPrivate = false)
    {
        QuickRun.SkipServerTest();
        var program = ExternalProgram.FindOrSkip("docker-registry", "docker-registry");
        var folder = Directory.CreateTempSubdirectory("jarvis-registry-");
        var port = TestPorts.Next();
        var host = FormattableString.Invariant($"127.0.0.1:{port}");
        var passwords = Path.Combine(folder.FullName, "htpasswd");
        var auth = isPrivate ? $"auth: {{ htpasswd: {{ realm: test, path: '{passwords}' }} }}" : "";
        var config = $$"""
            version: 0.1
            log: { level: error }
            storage: { filesystem: { rootdirectory: '{{folder.FullName}}/data' } }
            http: { addr: '{{host}}', secret: throw-away }
            {{auth}}
            """;
        await File.WriteAllTextAsync(passwords, PasswordEntry + "\n", ToolRig.Cancellation);
        await File.WriteAllTextAsync(Path.Combine(folder.FullName, "config.yml"), config, ToolRig.Cancellation);
        const string Script = "exec \"$0\" serve \"$1/config.yml\" >\"$1/access.log\"";
        var server = await ExternalProgram.StartServerAsync("/bin/sh", port, "-c", Script, program, folder.FullName);
        return new(server, folder, host, isPrivate);
    }

    /// <summary>
    /// Points a tag, such as <c>shop:stable</c>, at a new BusyBox image with this version label, and returns the image's
    /// full name. The guest keeps no copy of the image, and can pull it afterwards.
    /// </summary>
    /// <param name="guest">The guest that builds and pushes the image.</param>
    /// <param name="name">The repository and tag.</param>
    /// <param name="version">The version label, which is also the content of <c>/version</c> in the image.</param>
    public async Task<string> PushAsync(ContainerGuest guest, string name, string version)
    {
        var user = Credentials.Split(':');
        var login = _isPrivate ? $"podman login --username {user[0]} --password {user[1]} {Host}" : "";
        await guest.RunAsync(
            $"""
            mkdir -p /etc/containers/registries.conf.d
            printf '[[registry]]\nlocation = "{Host}"\ninsecure = true\n' >'/etc/containers/registries.conf.d/{Host}.conf'
            {login}
            echo '{version}' >/run/guest/image/version
            tar -C /run/guest/image -c . |
              podman import --quiet --change 'LABEL org.opencontainers.image.version={version}' - localhost/pushed
            podman push --quiet localhost/pushed {Host}/{name}
            podman rmi localhost/pushed
            """
        );
        return $"{Host}/{name}";
    }

    /// <summary>Returns the lines of the access log, each with its method, path, status and user agent.</summary>
    public Task<string[]> ReadAccessLogAsync() =>
        File.ReadAllLinesAsync(Path.Combine(_folder.FullName, "access.log"), ToolRig.Cancellation);

    public async ValueTask DisposeAsync()
    {
        await _server.DisposeAsync();
        _folder.Delete(recursive: true);
    }
}
