using Jarvis.Platform.Connections;

namespace Jarvis.Integrations.Home;

/// <summary>The connection to Home Assistant.</summary>
internal sealed record HomeAssistantSettings(Uri Address)
{
    public const string TokenName = "token";

    public static readonly ConnectionKind<HomeAssistantSettings> Kind = new(
        new("home-assistant", HomeJson.Default.HomeAssistantSettings),
        "Settings → Home"
    )
    {
        Secrets = settings => [SecretField.ForOrigin(TokenName, "the Home Assistant token", settings.Address)],
    };
}
