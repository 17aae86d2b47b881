using System.Globalization;
using System.Runtime.CompilerServices;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Monitoring.Problems;

/// <summary>
/// Text that refers to guests by identity, so that it follows a rename or a move. Write it as an interpolated string:
/// <c>$"{guest.LiveName} is locked."</c>. It loses its references when it passes through a <see cref="string"/>.
/// </summary>
[InterpolatedStringHandler]
internal record struct LiveText
{
    /// <summary>Restores stored text. Mentions that belong to another text are dropped.</summary>
    public LiveText(string text, string? mentions)
    {
        Text = text;
        Mentions = TextMention.Fit(mentions, text) ? mentions : null;
    }

    /// <summary>The compiler calls this for an interpolated string.</summary>
    public LiveText(int literalLength, int formattedCount)
        : this("", null) => _ = (literalLength, formattedCount);

    /// <summary>The text with the names that were known when it was written or last rendered.</summary>
    public string Text
    {
        readonly get => field ?? "";
        private set;
    }

    /// <summary>Where <see cref="Text"/> refers to guests, or null. Store it next to the text.</summary>
    public string? Mentions { get; private set; }

    public static implicit operator LiveText(string text) => new(text, null);

    public static LiveText operator +(LiveText left, LiveText right)
    {
        left.AppendFormatted(right);
        return left;
    }

    /// <summary>For <c>var</c>, lambdas and the branches of <c>?:</c>, where the compiler would build a string.</summary>
    public static LiveText Create(LiveText text) => text;

    public static LiveText ForGuest(int vmid, GuestProperty property, string value) =>
        new(value, TextMention.Format([new(0, value.Length, vmid, property)], value));

    /// <summary>Returns the name of an alert's target, as a reference if it is that of a guest.</summary>
    public static LiveText ForTarget(string target, string name) =>
        ResourceRef.Parse(target).Vmid is { } vmid && GuestResolver.IsGuestName(name, vmid)
            ? ForGuest(vmid, GuestProperty.DisplayName, name)
            : name;

    /// <summary>
    /// Converts a plain string that another component has just written about the guests of <paramref name="subject"/>
    /// or <paramref name="cluster"/>, such as a refusal of the safety gate. Only a full name, as in "immich (111)",
    /// becomes a reference.
    /// </summary>
    public static LiveText Import(string text, LiveText subject, LiveCluster? cluster = null)
    {
        var names = TextMention
            .Parse(subject.Mentions)
            .Select(mention => subject.Text.Substring(mention.Start, mention.Length))
            .ToHashSet(StringComparer.Ordinal);
        return GuestMentionFinder.Find(text, (vmid, name) =>
            names.Contains(name) || cluster?.Unfiltered.Guest(vmid)?.DisplayName == name
        );
    }

    public static LiveText Join(string separator, IEnumerable<LiveText> parts) =>
        parts.Select((part, index) => index == 0 ? part : separator + part).Aggregate(Create(""), (a, b) => a + b);

    /// <summary>Like <see cref="Platform.Core.NameList.Format"/>: "a, b" or "a, b and 3 more".</summary>
    public static LiveText FormatList(IReadOnlyCollection<LiveText> names, int maxNames)
    {
        var listed = Join(", ", names.Take(maxNames));
        return names.Count > maxNames ? Create($"{listed} and {names.Count - maxNames} more") : listed;
    }

    /// <summary>Returns the text with the current name or node of each guest. A deleted guest keeps its last name.</summary>
    public readonly LiveText Render(GuestResolver guests)
    {
        if (Mentions is null)
        {
            return this;
        }

        LiveText rendered = "";
        var position = 0;
        foreach (var mention in TextMention.Parse(Mentions))
        {
            var value = guests.Read(mention.Vmid, mention.Property) ?? Text.Substring(mention.Start, mention.Length);
            rendered += Text[position..mention.Start] + ForGuest(mention.Vmid, mention.Property, value);
            position = mention.Start + mention.Length;
        }

        return rendered + Text[position..];
    }

    public override readonly string ToString() => Text;

    public void AppendLiteral(string value) => AppendFormatted(new LiveText(value, null));

    public void AppendFormatted(string? value) => AppendLiteral(value ?? "");

    public void AppendFormatted<T>(T value, string? format = null) =>
        AppendFormatted(
            value switch
            {
                LiveText text => text,
                IFormattable formattable => formattable.ToString(format, CultureInfo.InvariantCulture),
                _ => Create(value?.ToString() ?? ""),
            }
        );

    public void AppendFormatted(LiveText value)
    {
        var offset = Text.Length;
        Text += value.Text;
        if (Mentions is not null || value.Mentions is not null)
        {
            var added = TextMention.Parse(value.Mentions).Select(item => item with { Start = item.Start + offset });
            Mentions = TextMention.Format([.. TextMention.Parse(Mentions), .. added], Text);
        }
    }
}

/// <summary>The references to a guest that a <see cref="LiveText"/> can contain.</summary>
internal static class LiveGuestText
{
    extension(GuestView guest)
    {
        /// <summary>"immich (111)".</summary>
        public LiveText LiveName => LiveText.ForGuest(guest.Vmid, GuestProperty.DisplayName, guest.DisplayName);

        /// <summary>"immich".</summary>
        public LiveText LiveShortName => LiveText.ForGuest(guest.Vmid, GuestProperty.Name, guest.Name);

        /// <summary>The node that the guest is on now. For the node on which something happened, use its name.</summary>
        public LiveText LiveNode => LiveText.ForGuest(guest.Vmid, GuestProperty.Node, guest.Node);
    }
}
