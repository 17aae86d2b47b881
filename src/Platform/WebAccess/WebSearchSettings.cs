using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Platform.Connections;

namespace Jarvis.Platform.WebAccess;

/// <summary>A search engine that was set up in the dashboard.</summary>
internal sealed record WebSearchSettings(SearchEngineKind Engine, Uri Address)
{
    public const string KeyName = "key";

    public static readonly ConnectionKind<WebSearchSettings> Kind = new(
        new("web-search", WebSearchJson.Default.WebSearchSettings),
        "Settings → Web search"
    )
    {
        Secrets = settings =>
            settings.Engine is SearchEngineKind.Brave
                ? [SecretField.ForOrigin(KeyName, "the API key of Brave Search", settings.Address)]
                : [],
    };
}

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web, UseStringEnumConverter = true)]
[JsonSerializable(typeof(WebSearchSettings))]
internal sealed partial class WebSearchJson : JsonSerializerContext;
