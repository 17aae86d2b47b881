using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Platform.Core;

namespace Jarvis.Server.Tests.Platform.Core;

internal sealed record SampleNote(string Id, string Text = "", int Min = 0, int Max = 10)
{
    public static readonly DocumentKind<SampleNote> Kind = new("note", SampleNoteJson.Default.SampleNote)
    {
        Id = note => note.Id,
        IsEditable = true,
        Validate = note => note.Min > note.Max ? ApiError.BadRequest("RANGE", "The minimum is too large.") : null,
        Cluster = note => note.Cluster,
        Vmid = note => note.Vmid,
        Owner = note => note.Owner,
        GuestLabel = note => $"Note {note.Id}",
    };

    public string? Cluster { get; init; }

    public int? Vmid { get; init; }

    public string? Owner { get; init; }

    public DateTimeOffset At { get; init; }
}

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web)]
[JsonSerializable(typeof(SampleNote))]
internal sealed partial class SampleNoteJson : JsonSerializerContext;
