using Jarvis.Integrations.Cameras;
using Jarvis.Integrations.Home;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Integrations.Notifications;
using Jarvis.Maintenance.Backups;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Connections;
using Jarvis.Platform.Core;
using Jarvis.Platform.WebAccess;
using Jarvis.Server.Tests.Platform.Auth;
using Jarvis.Server.Voice;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Platform.Connections;

/// <summary>One secret of a kind of connection. The functions take the host and port of the service.</summary>
/// <param name="Kind">The stored name of the kind.</param>
/// <param name="SecretName">The stored name of the secret.</param>
/// <param name="Path">The route that saves and removes the connection.</param>
/// <param name="StoreAsync">Stores the connection with a secret, without a test. Returns its version.</param>
/// <param name="CreateForm">Returns the request's body, with a secret or null.</param>
internal sealed record ConnectionCase(
    string Kind,
    string SecretName,
    string Path,
    Func<TestServer, string, string, Task<long>> StoreAsync,
    Func<string, string?, object> CreateForm
)
{
    /// <summary>A route that contacts the service without saving, and its body without a secret.</summary>
    public (string Path, Func<string, object> CreateForm)? Test { get; init; }

    /// <summary>Whether the form can be saved without the secret and without a service that responds.</summary>
    public bool IsOptional { get; init; }

    public string Name => $"{Kind}/{SecretName}";

    public static IReadOnlyList<ConnectionCase> All { get; } =
    [
        Create<WebSearchSettings>(
            "web-search",
            "key",
            "/api/web-search",
            host => new(SearchEngineKind.Brave, new($"https://{host}")),
            (host, key) =>
                new
                {
                    engine = "brave",
                    address = $"https://{host}",
                    key,
                }
        ),
        Create<SpeechServerSettings>(
            "speech-server",
            "key",
            "/api/voice/servers/text-to-speech",
            host => new("text-to-speech", new($"https://{host}"), SpeechApi.OpenAi, "tts-1", "alloy", 0),
            (host, key) =>
                new
                {
                    address = $"https://{host}",
                    api = "openAi",
                    key,
                }
        ),
        Create<HomeAssistantSettings>(
            "home-assistant",
            "token",
            "/api/home/connection",
            host => new(new($"https://{host}/")),
            (host, token) => new { address = $"https://{host}", token }
        ),
        Create<NvrSettings>(
            "frigate",
            "password",
            "/api/cameras/settings/nvr",
            host => new(new($"https://{host}"), "jarvis", null, null),
            (host, password) =>
                new
                {
                    address = $"https://{host}",
                    user = "jarvis",
                    password,
                    skipTest = true,
                }
        ) with
        {
            IsOptional = true,
        },
        Create<NvrSettings>(
            "frigate",
            "broker-password",
            "/api/cameras/settings/nvr",
            host =>
                new(new("https://frigate.test"), null, null, new(new($"mqtts://{host}"), "jarvis", null, "frigate")),
            (host, password) =>
                new
                {
                    address = "https://frigate.test",
                    broker = new
                    {
                        address = $"mqtts://{host}",
                        user = "jarvis",
                        password,
                    },
                    skipTest = true,
                }
        ) with
        {
            IsOptional = true,
        },
        Create<PbsConnectionSettings>(
            "backup-server",
            "token",
            "/api/pbs/vault",
            host => new("vault", "Vault", new($"https://{host}/"), null, false),
            (host, token) =>
                new
                {
                    name = "Vault",
                    address = host,
                    token,
                }
        ),
        Create<OidcSettings>("oidc-provider", "client-secret", "/api/oidc", CreateProvider, (host, clientSecret) =>
            new { settings = CreateProvider(host), clientSecret }
        ) with
        {
            Test = ("/api/oidc/test", host => new { settings = CreateProvider(host) }),
            IsOptional = true,
        },
        Create<ModelSettings>(
            "model",
            "key",
            "/api/models/Local",
            host =>
                new()
                {
                    Name = "Local",
                    Kind = ModelKind.OpenAi,
                    Address = new($"https://{host}/v1"),
                    Model = "small",
                    ContextTokens = 8_192,
                    MaxOutputTokens = 1_024,
                },
            (host, key) =>
                new
                {
                    name = "Local",
                    kind = "openAi",
                    address = $"https://{host}/v1",
                    model = "small",
                    contextTokens = 8_192,
                    maxOutputTokens = 1_024,
                    key,
                    skipTest = true,
                }
        ) with
        {
            Test = ("/api/models/available", host => new
            {
                name = "Local",
                kind = "openAi",
                address = $"https://{host}/v1",
            }),
            IsOptional = true,
        },
        Create<ChannelSettings>(
            "notification-channel",
            "token",
            "/api/notifications/channels/1",
            host => new(1, "gotify", "Phone", new Dictionary<string, string> { ["url"] = $"https://{host}" }),
            (host, token) =>
                new
                {
                    kind = "gotify",
                    name = "Phone",
                    values = new { url = $"https://{host}", token = token ?? "" },
                }
        ),
    ];

    private static OidcSettings CreateProvider(string host) =>
        OidcRig.CreateSettings($"https://{host}") with
        {
            Enabled = false,
            Mappings = [],
        };

    private static ConnectionCase Create<T>(
        string kind,
        string secretName,
        string path,
        Func<string, T> createSettings,
        Func<string, string?, object> createForm
    )
        where T : class
    {
        return new(kind, secretName, path, StoreAsync, createForm);

        Task<long> StoreAsync(TestServer server, string host, string secret)
        {
            var store = server.Services.GetRequiredService<ConnectionStore<T>>();
            var secrets = new Dictionary<string, string> { [secretName] = secret };
            return server
                .Services.GetRequiredService<AppDb>()
                .WriteAsync(
                    database => store.Save(database, createSettings(host), secrets).Version,
                    TestContext.Current.CancellationToken
                );
        }
    }
}
