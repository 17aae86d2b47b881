using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;

namespace Jarvis.Platform.Auth;

/// <summary>Tells the sign-in page whether to offer single sign-on.</summary>
/// <param name="Name">The provider's name, or null if single sign-on is off.</param>
public sealed record OidcStatus(string? Name);

/// <summary>The start of an authorization code flow.</summary>
/// <param name="Url">The provider's page to open in the browser.</param>
/// <param name="State">The value that identifies the provider's response.</param>
public sealed record OidcAuthorization(string Url, string State);

/// <summary>The query parameters with which the provider redirected the browser.</summary>
public sealed record OidcCallbackRequest
{
    [Required, StringLength(256)]
    public required string State { get; init; }

    [StringLength(8192)]
    public string? Code { get; init; }

    [StringLength(OidcSettings.MaxTextLength)]
    public string? Iss { get; init; }

    [StringLength(256)]
    public string? Error { get; init; }

    // Records print their members by default, and the code must never be logged.
    public override string ToString() => nameof(OidcCallbackRequest);
}

/// <summary>The result of a fresh sign-in at the provider.</summary>
/// <param name="Proof">Send it in place of the password. Valid once, in this session, for 5 minutes.</param>
public sealed record OidcConfirmation(string Proof)
{
    public override string ToString() => nameof(OidcConfirmation);
}

/// <summary>The stored provider.</summary>
/// <param name="Settings">Null if no provider is set up.</param>
/// <param name="HasClientSecret">Whether a client secret is stored. The secret is never returned.</param>
/// <param name="RedirectUri">The redirect URI to register at the provider, for the address of this request.</param>
public sealed record OidcSettingsView(OidcSettings? Settings, bool HasClientSecret, string RedirectUri)
{
    /// <summary>Only in the response to a change: the parts of the mappings' scopes that match nothing.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? Warnings { get; init; }
}

public sealed record OidcSettingsRequest
{
    [Required]
    public required OidcSettings Settings { get; init; }

    /// <summary>Null keeps the stored secret. An empty string selects a public client.</summary>
    [StringLength(1024)]
    public string? ClientSecret { get; init; }

    public override string ToString() => nameof(OidcSettingsRequest);
}

/// <summary>A successful connection test.</summary>
/// <param name="SigningKeys">The number of signing keys that the provider publishes.</param>
/// <param name="Warnings">Settings that the provider does not list as supported, or that could not be checked.</param>
public sealed record OidcConnectionTest(int SigningKeys, IReadOnlyList<string> Warnings);

/// <summary>The result of a test sign-in, which creates no account or session.</summary>
/// <param name="Subject">The user's ID at the provider.</param>
/// <param name="UserName">The <c>preferred_username</c> claim.</param>
/// <param name="Groups">The values of the groups claim.</param>
/// <param name="Mapping">The mapping that applies, or null if the user would be refused.</param>
/// <param name="CanReauthenticate">Whether the provider reported a fresh sign-in, which terminals require.</param>
public sealed record OidcSignInTest(
    string Subject,
    string? UserName,
    IReadOnlyList<string> Groups,
    OidcGroupMapping? Mapping,
    bool CanReauthenticate
)
{
    /// <summary>The claims that the provider sent as lists of text, which could be the groups claim.</summary>
    public IReadOnlyList<string> ListClaims { get; init; } = [];
}

[JsonSourceGenerationOptions(System.Text.Json.JsonSerializerDefaults.Web)]
[JsonSerializable(typeof(IReadOnlyList<string>))]
[JsonSerializable(typeof(OidcGroupMapping))]
[JsonSerializable(typeof(OidcSettings))]
internal sealed partial class OidcJson : JsonSerializerContext;
