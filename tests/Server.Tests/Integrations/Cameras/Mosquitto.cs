using System.Diagnostics;
using System.Globalization;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Jarvis.Platform.Core;
using Jarvis.Server.Tests.Integrations.Notifications;
using MQTTnet;

namespace Jarvis.Server.Tests.Integrations.Cameras;

/// <summary>A Mosquitto broker with a self-signed certificate and a password. It can be killed and restarted.</summary>
internal sealed class Mosquitto : IAsyncDisposable
{
    public const string Password = "a secret of the broker";
    private readonly TestFolder _folder = new();
    private Process? _process;

    private Mosquitto(int port, string fingerprint) => (Port, Fingerprint) = (port, fingerprint);

    public int Port { get; }

    public string Fingerprint { get; }

    /// <summary>The broker settings as an administrator would enter them.</summary>
    public object ConnectionSettings =>
        new
        {
            broker = new
            {
                address = $"mqtts://127.0.0.1:{Port}",
                user = "jarvis",
                password = Password,
                fingerprint = Fingerprint,
            },
        };

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public static async Task<Mosquitto> StartAsync(bool encrypted = true)
    {
        QuickRun.SkipServerTest();
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var certificate = new CertificateRequest("CN=broker", key, HashAlgorithmName.SHA256).CreateSelfSigned(
            TimeProvider.System.GetUtcNow().AddDays(-1),
            TimeProvider.System.GetUtcNow().AddDays(30)
        );
        var broker = new Mosquitto(FreePort(), certificate.GetCertHashString(HashAlgorithmName.SHA256));
        await File.WriteAllTextAsync(broker._folder.File("cert.pem"), certificate.ExportCertificatePem(), Stop);
        await File.WriteAllTextAsync(broker._folder.File("key.pem"), key.ExportPkcs8PrivateKeyPem(), Stop);
        using var users = Process.Start(
            "mosquitto_passwd",
            ["-b", "-c", broker._folder.File("users"), "jarvis", Password]
        );
        await users.WaitForExitAsync(Stop);
        await File.WriteAllTextAsync(
            broker._folder.File("conf"),
            string.Create(
                CultureInfo.InvariantCulture,
                $"""
                listener {broker.Port} 127.0.0.1
                {(
                    encrypted
                        ? $"certfile {broker._folder.File("cert.pem")}\nkeyfile {broker._folder.File("key.pem")}"
                        : ""
                )}
                allow_anonymous false
                password_file {broker._folder.File("users")}
                user root

                """
            ),
            Stop
        );
        await broker.LaunchAsync();
        return broker;
    }

    public async Task LaunchAsync()
    {
        _process = Process.Start(
            new ProcessStartInfo("mosquitto", ["-c", _folder.File("conf")]) { RedirectStandardError = true }
        )!;
        _process.BeginErrorReadLine();
        await Loopback.WaitForListenerAsync(Port);
    }

    public async Task KillAsync()
    {
        if (_process is null)
        {
            return;
        }

        _process.Kill();
        await _process.WaitForExitAsync(CancellationToken.None);
        _process.Dispose();
        _process = null;
    }

    /// <summary>Connects another client to the broker.</summary>
    public async Task<IMqttClient> ConnectAsync()
    {
        using var work = ExternalWork.Begin();
        var client = new MqttClientFactory().CreateMqttClient();
        await client.ConnectAsync(
            new MqttClientOptionsBuilder()
                .WithTcpServer("127.0.0.1", Port)
                .WithCredentials("jarvis", Password)
                .WithTlsOptions(tls => tls.UseTls().WithCertificateValidationHandler(_ => true))
                .Build(),
            Stop
        );
        return client;
    }

    public async ValueTask DisposeAsync()
    {
        await KillAsync();
        _folder.Dispose();
    }

    private static int FreePort() => TestPorts.Next();
}
