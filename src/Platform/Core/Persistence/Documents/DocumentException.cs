using System.Data.Common;

namespace Jarvis.Platform.Core;

/// <summary>A document is damaged or too large. Callers treat this like any other failure of the database.</summary>
internal sealed class DocumentException(string message) : DbException(message);
