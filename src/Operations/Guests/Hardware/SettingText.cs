using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>Formats the values of settings for plans.</summary>
internal static class SettingText
{
    /// <summary>Names a unit once if both sizes have it: "Memory 8 → 12 GiB".</summary>
    public static Change CreateSizeChange(string label, long beforeMib, long afterMib)
    {
        var (before, after) = Sizes.FormatMibChange(beforeMib, afterMib);
        return new(label, before, after);
    }
}
