using Jarvis.Platform.Core;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>The spending caps that were set in the web UI, in microdollars. Null uses the default.</summary>
internal sealed record SpendCaps(long? Daily, long? Monthly)
{
    public static DocumentKind<SpendCaps> Kind { get; } =
        new("spend-caps", ModelSettingsJson.Default.SpendCaps) { Default = _ => new(null, null), IsEditable = true };
}
