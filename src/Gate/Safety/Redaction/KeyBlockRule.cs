using System.Text.RegularExpressions;

namespace Jarvis.Safety;

/// <summary>Hides the body of a private key's block. Certificates and public keys stay readable.</summary>
internal static partial class KeyBlockRule
{
    public static void Apply(FileDocument document)
    {
        var markers = Marker().Matches(document.Text);
        for (var index = 0; index < markers.Count; index++)
        {
            var begin = markers[index];
            if (!begin.Groups["begin"].Success)
            {
                continue;
            }

            var start = begin.Index + begin.Length;
            var isClosed = index + 1 < markers.Count && !markers[index + 1].Groups["begin"].Success;

            // Without an end, the text is cut off or only mentions the marker.
            var length = isClosed ? markers[index + 1].Index - start : OpenBody().Match(document.Text, start).Length;
            if (PublicLabel().IsMatch(begin.Groups["label"].ValueSpan))
            {
                document.MarkPublic(start, length);
            }
            else if (document.Text.AsSpan(start, length).ContainsAnyExcept(" \n.\\"))
            {
                document.Hide(start, length);
            }
        }
    }

    [GeneratedRegex(@"-{4,5} ?(?:(?<begin>BEGIN)|END) (?<label>[A-Za-z0-9 #]{1,60}?) ?-{4,5}")]
    private static partial Regex Marker();

    [GeneratedRegex("CERTIFICATE|PUBLIC|PARAMETERS|SIGNATURE|SIGNED|CRL")]
    private static partial Regex PublicLabel();

    [GeneratedRegex(
        @"\G(?:(?:\\n| )[A-Za-z0-9+/=]{16,})*(?:\n[ \t]*(?:[A-Za-z0-9+/=]+|(?:Proc-Type|DEK-Info|Version|Comment): .*)?(?=\n|\z))*"
    )]
    private static partial Regex OpenBody();
}
