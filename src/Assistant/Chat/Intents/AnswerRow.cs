namespace Jarvis.Assistant.Chat;

/// <summary>A guest, node, storage, snapshot or task that an answer listed.</summary>
/// <param name="Kind">The noun for the row, such as "guest".</param>
/// <param name="Name">The name in the answer.</param>
/// <param name="Cluster">The key of its cluster.</param>
/// <param name="Reference">The words that identify it in a message.</param>
/// <param name="CreatedAt">The time by which rows are older or newer, if they have one.</param>
internal sealed record AnswerRow(
    string Kind,
    string Name,
    string Cluster,
    string Reference,
    DateTimeOffset? CreatedAt = null
);
