using Jarvis.Safety;

namespace Jarvis.Platform.Core;

/// <summary>Why a save from a stale form was refused.</summary>
/// <param name="ChangedFields">The paths of the fields that someone else has changed.</param>
/// <param name="CurrentVersion">The version to send in order to overwrite them. 0 if the item was deleted.</param>
internal sealed record EditConflict(IReadOnlyList<string> ChangedFields, long CurrentVersion)
{
    private const int MaxFields = 50;
    private const int MaxFieldsInMessage = 5;
    private const int MaxPathLength = 100;

    public static ApiError Deleted { get; } = Create("This item was deleted after you loaded it.", new([], 0));

    public static ApiError Changed(IReadOnlyList<string> fields, long currentVersion)
    {
        var names = fields.Take(MaxFieldsInMessage).Select(path => PlainText.Shown(path, MaxPathLength));
        var list = fields.Count == 0 ? "" : $" ({string.Join(", ", names)})";
        return Create(
            $"These settings were changed after you loaded them{list}. Load them again and repeat your change.",
            new([.. fields.Take(MaxFields)], currentVersion)
        );
    }

    private static ApiError Create(string detail, EditConflict conflict) =>
        new(StatusCodes.Status412PreconditionFailed, "EDIT_CONFLICT", $"Nothing was saved. {detail}")
        {
            EditConflict = conflict,
        };
}
