using System.Globalization;
using System.Text.RegularExpressions;

namespace Jarvis.Server.Tests.SmartHome;

/// <summary>A live playlist, read as strictly as RFC 8216 is written.</summary>
internal sealed partial record HlsPlaylist(
    string Init,
    long Discontinuities,
    int Target,
    IReadOnlyList<(long Number, double Seconds, string Address)> Segments
)
{
    public static HlsPlaylist Read(string text)
    {
        var form = Form().Match(text);
        Assert.True(form.Success, text);
        long Number(string name) => long.Parse(form.Groups[name].Value, CultureInfo.InvariantCulture);
        var segments = form.Groups["seconds"]
            .Captures.Zip(form.Groups["address"].Captures, (s, a) =>
                (Seconds: double.Parse(s.Value, CultureInfo.InvariantCulture), a.Value)
            );
        var list = new HlsPlaylist(
            form.Groups["init"].Value,
            Number("before"),
            (int)Number("target"),
            [.. segments.Select((s, i) => (Number("first") + i, s.Seconds, s.Value))]
        );
        Assert.All(list.Segments, s => Assert.True(Math.Round(s.Seconds) <= list.Target, text));
        return list;
    }

    [GeneratedRegex(
        """
            \A#EXTM3U
            #EXT-X-VERSION:7
            #EXT-X-INDEPENDENT-SEGMENTS
            #EXT-X-TARGETDURATION:(?<target>\d+)
            #EXT-X-MEDIA-SEQUENCE:(?<first>\d+)
            #EXT-X-DISCONTINUITY-SEQUENCE:(?<before>\d+)
            #EXT-X-MAP:URI="(?<init>[^"\s]+)"
            (?:#EXTINF:(?<seconds>\d+\.\d+),
            (?<address>[^#\s]+)
            )+\z
            """
    )]
    private static partial Regex Form();
}
